<script setup>
import "monscope";
import { ref } from "vue";
import { scenario } from "./scenario.js";

const count = ref(3);
const news = ref("Nobody leads.");
</script>

<template>
  <button @click="count += 2">Two more monitors</button>
  <p role="status">{{ news }}</p>
  <mon-scope autoplay show="stage,transport" @monscope-victory="news = `Rank ${$event.detail.leader} leads.`">
    <pre>{{ scenario(count) }}</pre>
  </mon-scope>
</template>
