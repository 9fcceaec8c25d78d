/** Two-phase commit under its name: its services, budget and recovery bound. */
@NullMarked
package dev.faultline.protocols.twophase.system;

import org.jspecify.annotations.NullMarked;
