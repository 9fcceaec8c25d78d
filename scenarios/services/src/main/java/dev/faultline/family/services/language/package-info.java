/** Reads and validates the gates on paging. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.services.language;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
