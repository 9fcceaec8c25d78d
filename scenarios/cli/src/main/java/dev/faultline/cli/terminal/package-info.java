/**
 * What a person sees: colours, numbers in words, the summary of a run, the progress of a long one.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.terminal;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
