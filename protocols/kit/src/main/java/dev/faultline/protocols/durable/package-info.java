/** What servers keep on their disks, whichever protocol they run. */
@NullMarked
package dev.faultline.protocols.durable;

import org.jspecify.annotations.NullMarked;
