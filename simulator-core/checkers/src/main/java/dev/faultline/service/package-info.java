/** Client-facing services, independent of any protocol: operations, results and models. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.service;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
