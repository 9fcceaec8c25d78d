/** What clients see, whichever protocol is underneath: operations, results, models. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.service;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
