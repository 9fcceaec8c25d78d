/** Warnings and notes about a scenario or its run, which every output prints from one list. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.diagnostic;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
