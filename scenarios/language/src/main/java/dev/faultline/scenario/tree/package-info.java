/** YAML as a tree that knows where each of its values was written. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.tree;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
