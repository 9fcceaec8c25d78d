/** A YAML tree with source positions, and its parser, printer and command-line overrides. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.tree;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
