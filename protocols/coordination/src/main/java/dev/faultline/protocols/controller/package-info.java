/** Central management: an elected controller commands a fleet of workers, fenced by epochs. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.controller;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
