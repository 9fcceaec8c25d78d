/** What summaries and the files of a run say about a system of services. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.services.output;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
