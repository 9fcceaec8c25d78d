/** Three-phase commit under its name: its services, budget and recovery bound. */
@NullMarked
package dev.faultline.protocols.threephase.system;

import org.jspecify.annotations.NullMarked;
