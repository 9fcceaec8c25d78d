/** What all commands share: the process environment, exit codes, options and scenario lookup. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.output.support;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
