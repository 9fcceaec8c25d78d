/** What explanations say about a system of services. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.services.story;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
