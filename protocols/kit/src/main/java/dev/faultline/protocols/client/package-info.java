/** What clients of all protocols share: whom they ask, and who was silent. */
@NullMarked
package dev.faultline.protocols.client;

import org.jspecify.annotations.NullMarked;
