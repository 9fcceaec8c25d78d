/**
 * Writes {@code report.html}, one file that holds a run and its viewer. The viewer's source is in
 * {@code reports/page}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports.page;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
