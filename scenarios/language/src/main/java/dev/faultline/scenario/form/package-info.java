/** Codecs that read, write and describe scenario values, and readers of data files. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.form;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
