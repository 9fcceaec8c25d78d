/**
 * The page {@code report.html}: one file that holds a run and the program that shows it. The
 * program's source is the folder {@code reports/page}.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.reports.page;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
