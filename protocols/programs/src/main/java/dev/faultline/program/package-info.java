/**
 * Runs unmodified Java programs as nodes. Users implement {@link ClientAdapter} and {@link
 * FinalCheck}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
