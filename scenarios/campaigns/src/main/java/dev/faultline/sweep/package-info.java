/** Parameter sweeps, which run one scenario over a grid of settings and seeds. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.sweep;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
