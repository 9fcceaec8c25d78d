/**
 * What a run is about, in a few sentences and a picture: made once, for the page and the terminal.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports.story;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
