/** Laws that every result obeys, as seeded properties over scenarios of the core systems. */
@NullMarked
package dev.faultline.laws;

import org.jspecify.annotations.NullMarked;
