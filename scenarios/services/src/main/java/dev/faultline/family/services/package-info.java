/** What the scenario tools need for call graphs of services. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.services;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
