/** The stable types of what a run measures of a system of services, and the facts behind them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.callgraph;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
