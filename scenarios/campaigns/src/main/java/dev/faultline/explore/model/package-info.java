/** Nodes that run without the engine: the caller chooses each of their inputs. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.explore.model;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
