/** The call graph, what a run measures of it, and the facts behind those measurements. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.services.callgraph;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
