/**
 * The scenario language: YAML into validated records, records into runs, and records back into
 * YAML.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
