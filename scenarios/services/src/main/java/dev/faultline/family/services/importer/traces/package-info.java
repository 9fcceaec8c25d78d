/** Reads distributed traces, and estimates the call graph that produced them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.services.importer.traces;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
