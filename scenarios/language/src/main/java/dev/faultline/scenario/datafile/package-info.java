/** Parses the tables that scenarios refer to: CSV files and access logs. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario.datafile;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
