/** Load balancing as a whole: the stories of the library, bad days, policies of users. */
@NullMarked
package dev.faultline.balancing;

import org.jspecify.annotations.NullMarked;
