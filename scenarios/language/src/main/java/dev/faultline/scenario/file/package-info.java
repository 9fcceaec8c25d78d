/** Reads, validates and writes scenario files. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.file;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
