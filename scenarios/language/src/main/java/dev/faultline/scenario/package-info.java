/** The scenario language: parses and validates YAML, prepares runs, and prints YAML. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.scenario;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
