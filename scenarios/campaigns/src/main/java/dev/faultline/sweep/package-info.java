/** One scenario over a grid of settings and seeds: what is run, kept and concluded. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.sweep;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
