/** Writes {@code report.html}: a run and its viewer, whose source is in {@code reports/page}. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports.page;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
