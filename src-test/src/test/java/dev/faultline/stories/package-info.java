/** Tests of the stories of passing runs, and of the state that protocols draw. */
package dev.faultline.stories;
