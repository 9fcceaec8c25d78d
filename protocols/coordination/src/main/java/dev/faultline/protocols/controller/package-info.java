/** Central management: an elected controller gives orders to a fleet, which goes by epochs. */
@NullMarked
package dev.faultline.protocols.controller;

import org.jspecify.annotations.NullMarked;
