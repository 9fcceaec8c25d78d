/** Terminal output: colours, number formats, summaries, tables and progress bars. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.output.terminal;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
