/** The pages of the settings, the FAQ, the rules in force and the outside services. */
@NullMarked
package org.bandeng.setup.settings.web;

import org.jspecify.annotations.NullMarked;
