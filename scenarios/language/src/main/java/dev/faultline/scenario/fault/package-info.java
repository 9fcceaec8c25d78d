/** The kinds of fault: how each is written, drawn, made milder, and what it takes. */
@NullMarked
package dev.faultline.scenario.fault;

import org.jspecify.annotations.NullMarked;
