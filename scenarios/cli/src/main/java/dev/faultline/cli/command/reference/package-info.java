/** The commands that generate files: new, schema and generate-completion. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.cli.command.reference;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
