package org.bandeng;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import org.bandeng.nlu.ExampleUnderstanding;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Bean;

/** Starts the webhook, the staff inbox and, without a WeChat account, the sandbox. Alternatively runs one command and exits. */
@SpringBootApplication
@ConfigurationPropertiesScan
public class BandengApplication {

    public static void main(String[] args) {
        BandengCommand.run(System.out, args).ifPresentOrElse(System::exit, BandengApplication::shrinkHeap);
    }

    /** Spring Boot would read every class of these packages at each start to look for Jackson mixins, and there are none. */
    @Bean
    static BeanFactoryPostProcessor withoutAutoConfigurationPackages() {
        return beans ->
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(AutoConfigurationPackages.class.getName());
    }

    /** Does what should precede Spring's start. */
    static void prepare() {
        // Netty would load the flight recorder for its allocation events.
        System.getProperties().putIfAbsent("io.netty.jfr.enabled", "false");
        loadModelsInBackground();
    }

    /** Shrinks the heap, because startup needs far more memory than normal operation. The JVM would not release it later. */
    private static void shrinkHeap() {
        HotSpotDiagnosticMXBean java = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        // The percentage of the heap that the JVM keeps free; the default is 40 to 70.
        java.setVMOption("MinHeapFreeRatio", "10");
        java.setVMOption("MaxHeapFreeRatio", "10");
        System.gc();
    }

    /** Uses the second core, which is idle while Spring reads its configuration. */
    private static void loadModelsInBackground() {
        Thread loader = new Thread(ExampleUnderstanding::loadShippedModels, "model-loader");
        loader.setDaemon(true);
        loader.start();
    }
}
