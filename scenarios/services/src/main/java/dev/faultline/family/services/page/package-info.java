/** The data of the service map and the traces on the report page. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.services.page;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
