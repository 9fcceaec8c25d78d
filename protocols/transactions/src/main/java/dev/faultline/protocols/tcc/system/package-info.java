/** Try-confirm-cancel under its name: its services, budget and recovery bound. */
@NullMarked
package dev.faultline.protocols.tcc.system;

import org.jspecify.annotations.NullMarked;
