/** Consensus by groups as a system under test: its name, budget and recovery bound. */
@NullMarked
package dev.faultline.protocols.consensus.system;

import org.jspecify.annotations.NullMarked;
