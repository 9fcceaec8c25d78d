/** Checksums, and an exact count of the errors that they miss. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.link.checksum;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
